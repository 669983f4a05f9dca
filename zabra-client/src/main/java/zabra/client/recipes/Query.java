package zabra.client.recipes;

import java.util.concurrent.atomic.AtomicBoolean;
import zabra.client.ClientException;
import zabra.client.ClientSession;
import zabra.client.Reply;

/** A recipe that ends with one result. */
abstract class Query<T> extends Recipe {
    /** Either a write or cancelling sets it, whichever comes first. */
    final AtomicBoolean claimed = new AtomicBoolean();

    final Reply<T> result = ClientSession.reply(claimed);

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
