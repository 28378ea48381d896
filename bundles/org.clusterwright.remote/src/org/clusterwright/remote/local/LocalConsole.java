package org.clusterwright.remote.local;

import java.io.FileDescriptor;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/** The terminal at which the user sits, whatever standard input and output are. */
public interface LocalConsole {
	/** In characters. */
	record Size(int columns, int rows) {
	}

	/** Standard input. What is typed arrives as UTF-8. */
	InputStream input();

	/** Standard output or error, for UTF-8. Once its reader has gone, it fails with "Broken pipe". */
	OutputStream output(FileDescriptor descriptor);

	/** Whether standard error is the terminal. */
	boolean showsErrors();

	/** Whether there is a terminal to ask at. */
	boolean exists();

	/** Whether standard input and output both are the terminal. */
	boolean isInteractive();

	Optional<Size> size();

	void onResize(Runnable changed);

	/** Every key goes to the program, Ctrl+C too, until the result is run. */
	Runnable makeRaw();

	/** One line, or empty at the end of input. After a hidden answer the cursor is still behind the question. */
	Optional<String> ask(String question, boolean hidden);
}
