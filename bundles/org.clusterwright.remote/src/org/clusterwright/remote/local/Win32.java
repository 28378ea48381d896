package org.clusterwright.remote.local;

import java.io.Closeable;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

import com.sun.jna.Function;
import com.sun.jna.Native;
import com.sun.jna.platform.win32.Kernel32;
import com.sun.jna.platform.win32.Kernel32Util;
import com.sun.jna.platform.win32.WinError;
import com.sun.jna.platform.win32.WinNT;

/** Calls of the Windows API that JNA has no binding for, and their errors. */
final class Win32 {
	private Win32() {
	}

	/** For functions that return a BOOL. */
	static boolean call(String library, String function, Object... arguments) {
		return Function.getFunction(library, function, Function.ALT_CONVENTION).invokeInt(arguments) != 0;
	}

	/** With the prefix that lifts the limit of 260 characters. */
	static String name(Path path) {
		String name = path.toAbsolutePath().normalize().toString();
		return name.startsWith("\\\\") ? "\\\\?\\UNC" + name.substring(1) : "\\\\?\\" + name;
	}

	static void check(boolean succeeded, Path path) throws FileSystemException {
		if (!succeeded) {
			throw failure(Native.getLastError(), path);
		}
	}

	static FileSystemException failure(int code, Path path) {
		String file = path.toString();
		return switch (code) {
			case WinError.ERROR_FILE_NOT_FOUND, WinError.ERROR_PATH_NOT_FOUND -> new NoSuchFileException(file);
			case WinError.ERROR_FILE_EXISTS, WinError.ERROR_ALREADY_EXISTS -> new FileAlreadyExistsException(file);
			case WinError.ERROR_ACCESS_DENIED -> new AccessDeniedException(file, null, "permission denied");
			case WinError.ERROR_SHARING_VIOLATION -> new InUse(file);
			default -> new FileSystemException(file, null, Kernel32Util.formatMessage(code));
		};
	}

	/** A sharing violation. */
	static final class InUse extends FileSystemException {
		private static final long serialVersionUID = 1L;

		InUse(String file) {
			super(file, null, "it is open in another program");
		}
	}

	/** An open file, which may be closed more than once. */
	static final class Handle implements Closeable {
		final WinNT.HANDLE value;
		private boolean isClosed;

		Handle(WinNT.HANDLE value) {
			this.value = value;
		}

		@Override
		public synchronized void close() {
			if (!isClosed) {
				isClosed = true;
				Kernel32.INSTANCE.CloseHandle(value);
			}
		}
	}
}
