// Finds the run that a link of the pages `write/` and `databases/` shows.

import { choiceIn, unmodelledIn } from "../databases/choice.js";
import { Reports } from "../databases/reports.js";
import { compilerModule } from "../figure/scenario-text.js";
import { fetchPageData } from "../site/page-data.js";
import { scenarioIn } from "../write/scenario-link.js";
import { tr } from "../i18n.js";

/** @import { Link } from "../link.js" */

/**
 * The defaults of both pages.
 * @typedef {object} Content
 * @property {{ id: string, script: string, run: string }[]} examples the editor's examples
 * @property {string} diagram the id of the diagram that runs the products' models
 * @property {string} opening the id of the product that a bare address shows
 * @property {string[]} questions the ids of the questions
 */

/**
 * @param {Link} link
 * @param {Content} content
 * @returns {Promise<string>}
 * @throws {Error} if the link shows no run
 */
export const picturedRun = (link, content) => (link.diagram === "write" ? scenarioRun(link, content) : answerRun(link, content));

/** @param {Link} link @param {Content} content */
async function scenarioRun({ fragment }, { examples }) {
  const scenario = await scenarioIn(fragment, examples, async (text) => text);
  if (!scenario?.run) throw new Error(tr("The link has no valid scenario. Copy it again from the editor’s “Share or embed”."));
  return scenario.run;
}

/** @param {Link} link @param {Content} content */
async function answerRun({ search, fragment }, { diagram, opening, questions }) {
  const response = await fetchPageData("databases.json");
  if (!response.ok) throw new Error(tr("The list of databases could not be loaded."));
  const catalogue = await response.text();
  const { products } = JSON.parse(catalogue);
  const options = { products, questions, opening: products.find(({ id }) => id === opening) };
  const { choice, problems } = choiceIn({ search, hash: fragment }, options);
  if (problems.length) throw new Error(tr("The link names an unknown database, setting or question."));
  const { value = "", setting } = unmodelledIn(choice) ?? {};
  if (setting) throw new Error(tr("The model has no value “{value}” for {setting}", { value, setting: setting.name }));
  const report = await new Reports(catalogue, compilerModule(diagram)).compute(choice, () => true);
  if (!report || !("answers" in report)) throw new Error(report?.message);
  const runs = report.answers.flatMap(({ id, runs }) => (id === choice.question ? runs : []));
  return (runs.find(({ id }) => id === choice.run) ?? runs[0]).link;
}
