// The words that a stage draws on its canvas.

/** A comparison has two stages. */
const stageAt = (page, position) => page.locator(".stage-sheet").nth(position);

/** Returns the texts that the stage writes in one frame. Each has its size in pixels, its box in the window, and whether an
 * edge cuts it. */
export function writings(page, position = 0) {
  return stageAt(page, position).locator("> canvas").evaluate(async (canvas) => {
    const [context, written] = [canvas.getContext("2d"), []];
    const stage = canvas.getBoundingClientRect();
    const inWindow = (x, y) => {
      const point = context.getTransform().transformPoint({ x, y });
      return [stage.x + (point.x * stage.width) / canvas.width, stage.y + (point.y * stage.height) / canvas.height];
    };

    context.clearRect = () => (written.length = 0);
    context.fillText = (text, x, y) => {
      const ink = context.measureText(text);
      const [left, top] = inWindow(x - ink.actualBoundingBoxLeft, y - ink.actualBoundingBoxAscent);
      const [right, bottom] = inWindow(x + ink.actualBoundingBoxRight, y + ink.actualBoundingBoxDescent);
      const size = Number(context.font.match(/([\d.]+)px/)[1]);
      const isCut = left < stage.left || right > stage.right || top < stage.top || bottom > stage.bottom;
      written.push({ text, size, left, top, right, bottom, isCut });
    };
    window.flotilla.pause();
    await new Promise((then) => requestAnimationFrame(() => requestAnimationFrame(then)));
    delete context.clearRect;
    delete context.fillText;
    return written;
  });
}

const meet = (one, other) => one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;

function isOnDisc({ left, top, right, bottom }, { x, y, width }) {
  const [across, down] = [x + width / 2, y + width / 2];
  return Math.hypot(Math.max(left - across, across - right, 0), Math.max(top - down, down - bottom, 0)) < width / 2 - 2;
}

/** A disc holds its name, and under it one line. The test's languages call that line so. */
const IN_DISC = /^(server|servidor|(term|mandato|t|m) \d+)$/;

function isWithinDisc({ left, top, right, bottom }, { x, y, width }) {
  const [across, down] = [x + width / 2, y + width / 2];
  return Math.hypot(Math.max(across - left, right - across), Math.max(down - top, bottom - down)) <= width / 2;
}

/** Lists the texts of the stage that lie on another text, or on a server to which they do not belong. */
export async function coveredWords(page, position = 0) {
  const written = await writings(page, position);
  if (written.length === 0) return ["the stage writes nothing"];
  const measure = (servers) => servers.map((server) => ({ name: `S${server.dataset.node}`, ...server.getBoundingClientRect().toJSON() }));
  const discs = await stageAt(page, position).locator("[data-node]").evaluateAll(measure);

  return written.flatMap((one, index) => {
    const texts = written.slice(0, index).filter((other) => meet(one, other)).map(({ text }) => text);
    const belongsTo = (disc) => disc.name === one.text || (IN_DISC.test(one.text) && isWithinDisc(one, disc));
    const servers = discs.filter((disc) => !belongsTo(disc) && isOnDisc(one, disc)).map(({ name }) => name);
    return [...texts, ...servers].map((covered) => `${one.text} on ${covered}`);
  });
}
