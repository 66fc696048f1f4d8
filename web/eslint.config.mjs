import messages from "./eslint-messages.mjs";

// A figure, its playback, its loop and its guide own their state. The type checker cannot enforce that for untyped parameters.
const OWNER = "/^(figure|playback|loop|guide)$/";
const isOwner = (path) => `:matches([${path}.name=${OWNER}], [${path}.property.name=${OWNER}])`;
const FOREIGN_ASSIGNMENT = {
  selector: [
    `AssignmentExpression${isOwner("left.object")}`,
    `:matches(UpdateExpression, UnaryExpression[operator=delete])${isOwner("argument.object")}`,
    `CallExpression[callee.object.name=Object][callee.property.name=assign]${isOwner("arguments.0")}`,
  ].join(", "),
  message: "Call a method instead of assigning a field of a figure, its playback, its loop or its guide.",
};

const LINK_AS_TEXT = {
  selector: [
    'CallExpression[callee.property.name=/^(split|includes|indexOf|replace)$/][arguments.0.value="?"]',
    "Literal[regex.pattern=/\\[\\?&\\]/]",
    "Literal[value=/[?&]v=/]",
    "TemplateElement[value.raw=/[?&]v=/]",
  ].join(", "),
  message: "Use the class Link of js/link.js instead of splitting or patching a link as text.",
};

// Pages of others may have put something into every object.
const RESTRICTED_SYNTAX = ["ForInStatement", FOREIGN_ASSIGNMENT];

const ADDRESS_CHANGES = ["pushState", "replaceState"].map((property) => ({
  property,
  message: "Use js/site/history.js, which keeps within the browsers' rate limits.",
}));

// What a formatter and the type checker do not see. Names that are not defined are tsc's to find.
export default [
  {
    languageOptions: { ecmaVersion: "latest", sourceType: "module" },
    linterOptions: { reportUnusedDisableDirectives: "error" },
    rules: {
      "array-callback-return": "error",
      "constructor-super": "error",
      eqeqeq: ["error", "always", { null: "ignore" }],
      "for-direction": "error",
      "no-case-declarations": "error",
      "no-cond-assign": "error",
      "no-constant-binary-expression": "error",
      "no-constructor-return": "error",
      "no-dupe-else-if": "error",
      "no-duplicate-imports": "error",
      "no-empty": "error",
      "no-eval": "error",
      "no-fallthrough": "error",
      "no-implied-eval": "error",
      "no-loss-of-precision": "error",
      "no-promise-executor-return": "error",
      "no-restricted-properties": ["error", ...ADDRESS_CHANGES],
      "no-restricted-syntax": ["error", ...RESTRICTED_SYNTAX],
      "no-self-assign": "error",
      "no-self-compare": "error",
      "no-shadow-restricted-names": "error",
      "no-template-curly-in-string": "error",
      "no-this-before-super": "error",
      "no-unmodified-loop-condition": "error",
      "no-unreachable": "error",
      "no-unreachable-loop": "error",
      "no-unsafe-finally": "error",
      "no-unsafe-negation": "error",
      "no-unused-vars": ["error", { ignoreRestSiblings: true }],
      "no-useless-catch": "error",
      "no-useless-escape": "error",
      "no-var": "error",
      "object-shorthand": "error",
      "prefer-const": "error",
      "use-isnan": "error",
      "valid-typeof": "error",
    },
  },
  {
    // The npm package's messages are for developers, and the service worker shows no text.
    files: ["**/js/**/*.js"],
    ignores: ["**/js/workers/sw*.js"],
    plugins: { messages },
    rules: { "messages/no-bare-text": "error", "messages/valid-call": "error" },
  },
  {
    // appended.js and completion.js read a text that is not yet a link, and sketch-sizes.js is a generated table.
    files: ["**/js/**/*.js"],
    ignores: ["**/js/pages/appended.js", "**/js/write/completion.js", "**/js/element/sketch-sizes.js"],
    rules: { "no-restricted-syntax": ["error", ...RESTRICTED_SYNTAX, LINK_AS_TEXT] },
  },
];
