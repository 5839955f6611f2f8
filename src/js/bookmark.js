// Keeps the reader's place and choices in a chapter under `Stored::Progress`, which crates/app/src/learn/path.rs reads.
// The line `chapter/NAME/ANCHOR` names the section, and `chapter/NAME` says that the reader has reached the end.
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
  const end = document.querySelector(".onward");
  // A section that the reader only scrolls past is not their place.
  const REST_MILLIS = 200;
  let section;
  let rest;

  // A reader who comes back for a missed question keeps their place, until they read past it.
  const isReview = location.hash.startsWith("#question-");
  const left = headings.findLastIndex((heading) => storedLines().includes(`${chapter}/${heading.id}`));

  function mark(heading) {
    if (!heading || heading === section) return;
    section = heading;
    if (isReview && headings.indexOf(heading) < left) return;
    keep(`${chapter}/${section.id}`, (old) => old.startsWith(`${chapter}/`));
  }

  function finish() {
    mark(headings.at(-1));
    keep(chapter, (old) => old === chapter);
  }

  // A look at the end from further up moves nothing.
  function followReader() {
    rest = undefined;
    const seesEnd = end && end.getBoundingClientRect().top < innerHeight;
    if (!seesEnd) mark(headings.findLast((heading) => heading.getBoundingClientRect().top < innerHeight / 2));
    else if (isNearEnd()) finish();
  }

  // The section that the reader has rested at ends on this screen, or on the one before.
  function isNearEnd() {
    const next = headings[headings.indexOf(section) + 1];
    return section && (!next || next.getBoundingClientRect().top > -innerHeight);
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
  end?.addEventListener("click", finish);
})();
