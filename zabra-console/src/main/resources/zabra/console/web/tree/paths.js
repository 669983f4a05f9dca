/** @param {string} parent @param {string} name */
export const childPath = (parent, name) => (parent === "/" ? `/${name}` : `${parent}/${name}`);

/** @param {string} path */
export const parentPath = (path) => path.slice(0, path.lastIndexOf("/")) || "/";
