// A separate module, so that pages and pictures are only loaded for an invalid history.
export { explanationForms } from '#checker';
