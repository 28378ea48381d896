package org.clusterwright.remote.local;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/** A directory that is held open, so that nobody can put another one in its place. */
public interface HeldDirectory extends Closeable {
	/** The way to it that nobody can change. */
	Path path();

	/** The directory that it is in. */
	Path parent();

	/** Whether it is this user's, and like one from {@link LocalFiles#createWorkDirectory}. */
	boolean isOurs() throws IOException;

	/** Deletes it when it is empty, unless its name now belongs to something else. */
	void delete() throws IOException;

	/** The message for a directory that was exchanged before it could be held. */
	static String busy(Path named) {
		return "another program is changing " + named.getParent() + "; try again";
	}
}
