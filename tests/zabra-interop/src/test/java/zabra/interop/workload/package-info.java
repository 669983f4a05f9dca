/**
 * The workloads that bench/compare runs through ZooKeeper's own client. It compiles this package by
 * itself, so these classes may use no other class of the project.
 */
package zabra.interop.workload;
