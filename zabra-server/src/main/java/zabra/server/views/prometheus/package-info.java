/** The status model in the text format of Prometheus. */
package zabra.server.views.prometheus;
