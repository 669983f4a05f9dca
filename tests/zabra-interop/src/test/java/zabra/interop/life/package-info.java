/** The whole life of an ensemble, from the built archive, with all features together. */
package zabra.interop.life;
