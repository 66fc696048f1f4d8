// Runs the work that prepares figures for print, one figure at a time, while the reader leaves the page alone.

/** The time after the page has loaded, or after the reader's last action, from which the page is idle, in milliseconds. */
const IDLE_DELAY = 1000;

/** The longest wait for the browser's own idle time, which a playing figure may never leave, in milliseconds. */
const IDLE_TIMEOUT = 100;

/** @type {Map<Element, () => unknown>} each element's task, in the order of their turns */
const tasks = new Map();
let isRunning = false;
let idleFrom = 0;

const postpone = () => void (idleFrom = performance.now() + IDLE_DELAY);
for (const type of ["scroll", "pointerdown", "keydown", "input"]) addEventListener(type, postpone, { capture: true, passive: true });

async function idle() {
  do {
    if (document.readyState !== "complete") postpone();
    await new Promise((resume) => {
      const delay = idleFrom - performance.now();
      // Safari has no idle callbacks.
      if (delay > 0 || !window.requestIdleCallback) setTimeout(resume, delay);
      else requestIdleCallback(resume, { timeout: IDLE_TIMEOUT });
    });
  } while (performance.now() < idleFrom);
}

async function runTasks() {
  isRunning = true;
  postpone();
  while (tasks.size) {
    await idle();
    const [host, task] = [...tasks][0] ?? [];
    tasks.delete(host);
    await Promise.resolve().then(task).catch(console.error);
  }
  isRunning = false;
}

/**
 * Replaces an element's task with one that comes after all others. A reader who has asked to save data gets none.
 * @param {Element} host
 * @param {(() => unknown) | null} task
 */
export function setIdleTask(host, task) {
  tasks.delete(host);
  if (task && !(/** @type {any} */ (navigator).connection?.saveData)) tasks.set(host, task);
  if (tasks.size && !isRunning) runTasks();
}
