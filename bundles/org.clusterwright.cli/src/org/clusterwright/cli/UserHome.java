package org.clusterwright.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

import org.clusterwright.remote.SshConfig;

/** Java takes the home from the account and ignores HOME. The desktop's launcher does what this does. */
final class UserHome {
	private UserHome() {
	}

	/** Makes Java keep its own files, such as the font cache, in HOME; under sudo that may be another user's. */
	static void follow(String home) {
		if (home != null && home.startsWith("/") && !home.equals(System.getProperty("user.home")) && isOwn(home)) {
			System.setProperty(SshConfig.ACCOUNT_HOME, System.setProperty("user.home", home));
		}
	}

	private static boolean isOwn(String home) {
		try {
			return Files.getOwner(Path.of(home)).getName().equals(System.getProperty("user.name"));
		} catch (IOException | InvalidPathException e) {
			return false;
		}
	}
}
