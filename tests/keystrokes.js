// Returns the median time from an edit on the page `write/` to the frame with its picture, in milliseconds.
// Each edit adds a digit to the seed in the first line, so the page must compile, compute and draw a new run.
const picture = document.getElementById("picture");
const editor = document.getElementById("editor").shadowRoot.querySelector(".cm-content");
const link = [...editor.children].find((line) => line.textContent.includes("?") && !line.textContent.startsWith("#"));
editor.focus();
getSelection().collapse(link, link.childNodes.length);
const times = [];
for (const typed of ["&seed=2", ..."1234567"]) {
  await new Promise((resolve) => setTimeout(resolve, 100));
  const start = performance.now();
  await new Promise((resolve) => {
    new MutationObserver(() => picture.ariaBusy === "false" && resolve()).observe(picture, { attributeFilter: ["aria-busy"] });
    document.execCommand("insertText", false, typed);
  });
  await new Promise(requestAnimationFrame);
  times.push(performance.now() - start);
}
// An invalid text would be fast, because it draws nothing. Its error appears after a delay.
await new Promise((resolve) => setTimeout(resolve, 1000));
if (picture.classList.contains("outdated")) throw new Error(document.getElementById("feedback").textContent);
return times.slice(1).sort((a, b) => a - b)[3];
