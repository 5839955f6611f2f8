// Keeps the reader's place in a chapter with the progress of the lessons, which crates/app/src/learn/path.rs reads.
// The line `chapter/NAME/ANCHOR` names the section, and `chapter/NAME` says that the reader has reached the end.
(() => {
  const STORAGE_KEY = "flotilla-lessons";
  const chapter = `chapter/${document.querySelector("main").dataset.name}`;

  function keep(line, isReplaced) {
    try {
      const lines = (localStorage.getItem(STORAGE_KEY) ?? "").split("\n").filter((old) => old && !isReplaced(old));
      localStorage.setItem(STORAGE_KEY, `${[...lines, line].join("\n")}\n`);
    } catch {
      // The chapter can be read without storage.
    }
  }

  const headings = Array.from(document.querySelectorAll("main > h2"));
  const end = document.querySelector(".onward");
  let section;

  function followReader() {
    const shown = headings.findLast((heading) => heading.getBoundingClientRect().top < innerHeight / 2);
    if (!shown || shown === section) return;
    section = shown;
    keep(`${chapter}/${section.id}`, (old) => old.startsWith(`${chapter}/`));
  }

  const finish = () => keep(chapter, (old) => old === chapter);

  // A page in somebody else's frame stores nothing.
  if (window !== window.top) return;
  addEventListener("scroll", followReader, { passive: true });
  if (!end) return;
  end.addEventListener("click", finish);
  new IntersectionObserver((changes) => changes.some((change) => change.isIntersecting) && finish()).observe(end);
})();
