package zabra.client.recipes;

import zabra.client.ClientException;
import zabra.client.Reply;

/** A recipe that ends with one result. */
abstract class Query<T> extends Recipe {
    final Reply<T> result = new Reply<>();

    Query(Location location, String operation) {
        super(location, operation);
    }

    /** Any thread. */
    final Reply<T> run() {
        start();
        return result;
    }

    final void succeed(T value) {
        finish();
        complete(result, value);
    }

    @Override
    final void onFailure(ClientException failure) {
        finish();
        fail(result, failure);
    }
}
