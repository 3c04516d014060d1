// A separate module, so that deciders, pages and pictures are only loaded for a history file.
export { checkFileSoon, explanationForms } from '#checker';
