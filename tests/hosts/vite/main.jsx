import { StrictMode, useState } from "react";
import { createRoot } from "react-dom/client";
import { Run, Story } from "./figures.jsx";

function App() {
  const [props, setProps] = useState({ src: "cap?mode=cp&len=2s", view: "cluster" });
  return (
    <>
      <button id="theme" onClick={() => document.body.classList.toggle("dark")}>Theme</button>
      <Story />
      <button id="view" onClick={() => setProps({ ...props, view: "lanes" })}>Change the view</button>
      <button id="run" onClick={() => setProps({ ...props, src: "cap?n=4&len=2s" })}>Change the run</button>
      <Run {...props} />
    </>
  );
}

createRoot(document.querySelector("main")).render(<StrictMode><App /></StrictMode>);
