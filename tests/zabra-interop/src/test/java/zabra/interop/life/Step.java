package zabra.interop.life;

/** A fault, or a task of the operator. It begins with a healthy ensemble. */
record Step(String name, Action action) {
    interface Action {
        void run() throws Exception;
    }
}
