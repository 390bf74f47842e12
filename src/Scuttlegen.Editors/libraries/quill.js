export { default as Quill, Delta, Parchment } from 'quill';
