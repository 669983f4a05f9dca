/** Gives an ensemble as many voters as its Kubernetes StatefulSet has replicas. */
package zabra.server.serving.scaling;
