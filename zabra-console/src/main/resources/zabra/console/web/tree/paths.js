/** @param {string} parent @param {string} name */
export const childPath = (parent, name) => (parent === "/" ? `/${name}` : `${parent}/${name}`);

/** @param {string} path */
export const parentPath = (path) => path.slice(0, path.lastIndexOf("/")) || "/";

/** @param {string} path */
export const nameOf = (path) => path.slice(path.lastIndexOf("/") + 1);

/**
 * The nearest ancestors of a znode, the highest first.
 * @param {string} path
 * @param {number} count
 * @returns {string[]}
 */
export function ancestors(path, count) {
  return path === "/" || count === 0 ? [] : [...ancestors(parentPath(path), count - 1), parentPath(path)];
}
