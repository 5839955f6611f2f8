// Keeps the reader's place and choices in a chapter under `Stored::Progress`, which crates/app/src/learn/path.rs reads.
// The line `chapter/NAME/ANCHOR` names the section. It moves only when the reader reads on from there.
// `question/NAME/ID/CHOICE` is the first choice at a question, counted from 0. The word `done` follows a wrong one, until
// the reader chooses right in a later visit.
(() => {
  const STORAGE_KEY = "flotilla-lessons";
  const WRONG = " done";
  const { name } = document.querySelector("main").dataset;
  const chapter = `chapter/${name}`;

  function storedLines() {
    try {
      return (localStorage.getItem(STORAGE_KEY) ?? "").split("\n").filter(Boolean);
    } catch {
      return [];
    }
  }

  function keep(line, isReplaced = () => false) {
    try {
      const lines = storedLines().filter((old) => !isReplaced(old));
      localStorage.setItem(STORAGE_KEY, `${[...lines, line].join("\n")}\n`);
    } catch {
      // The chapter can be read without storage.
    }
  }

  const headings = Array.from(document.querySelectorAll("main > h2"));
  /** The reader is in the section that has this distance from the top of the window, in pixels. */
  const READING_LINE = 250;
  /** The reader has only scrolled past a section that they left sooner than this. */
  const REST_MILLIS = 200;
  /** Stands for the introduction among the indices of the headings. */
  const START = -1;
  /** The section in which the reader rested last. An address with an anchor does not begin at the start. */
  let lastSection = location.hash ? undefined : START;
  let rest;

  const topOf = (section) => headings[section].getBoundingClientRect().top;

  /** After the closing sections, the next reading begins at the start. */
  function storedPlace() {
    const lines = storedLines();
    const place = headings.findLastIndex((heading) => lines.includes(`${chapter}/${heading.id}`));
    return headings[place]?.classList.contains("closing") ? START : place;
  }

  /** In a tall window, the last headings never reach the reading line. */
  function shownSection() {
    const isAtBottom = window.scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
    return headings.findLastIndex((_, section) => isAtBottom || topOf(section) < READING_LINE);
  }

  /** To read on is to go from one's place to the next section, or over short ones that take less than a screen. */
  function followReader() {
    rest = undefined;
    const place = storedPlace();
    const section = shownSection();
    const readsOn = lastSection === place && section > place && topOf(section) - topOf(place + 1) < innerHeight;
    lastSection = section;

    if (readsOn) keep(`${chapter}/${headings[section].id}`, (old) => old.startsWith(`${chapter}/`));
  }

  function awaitRest() {
    clearTimeout(rest);
    rest = setTimeout(followReader, REST_MILLIS);
  }

  function rememberChoice(quiz) {
    const prefix = `question/${name}/${quiz.id.replace("question-", "")}/`;
    const choices = Array.from(quiz.querySelectorAll("details"));
    const isOfQuiz = (line) => line.startsWith(prefix);
    let hasChosen = false;

    // An import can add a second line. The right choice holds.
    const lines = storedLines().filter(isOfQuiz);
    const kept = lines.find((line) => !line.endsWith(WRONG)) ?? lines[0];
    const chosen = choices[parseInt(kept?.slice(prefix.length))];
    if (chosen) chosen.open = true;

    // Only the first choice of a visit counts, so nobody gets it right by trying all.
    function choose(choice, place) {
      if (hasChosen || choice === chosen) return;
      hasChosen = true;

      if (choice.classList.contains("is-right")) keep(`${prefix}${place}`, isOfQuiz);
      else if (!storedLines().some(isOfQuiz)) keep(`${prefix}${place}${WRONG}`);
    }

    // The browser also opens a choice by itself, to show a word that the reader searches for. That is no answer.
    choices.forEach((choice, place) => choice.firstElementChild.addEventListener("click", () => choose(choice, place)));
  }

  // An open choice stays open, or the second half of a double click would hide its verdict.
  for (const summary of document.querySelectorAll(".quiz summary")) {
    summary.addEventListener("click", (event) => summary.parentElement.open && event.preventDefault());
  }

  // A page in somebody else's frame stores nothing.
  if (window !== window.top) return;
  document.querySelectorAll(".quiz[id]").forEach(rememberChoice);
  addEventListener("scroll", awaitRest, { passive: true });
  addEventListener("pagehide", () => rest && followReader());
  awaitRest();
})();
