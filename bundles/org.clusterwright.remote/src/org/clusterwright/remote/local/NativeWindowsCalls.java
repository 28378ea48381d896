package org.clusterwright.remote.local;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

import com.sun.jna.platform.win32.Kernel32;
import com.sun.jna.platform.win32.WinBase;
import com.sun.jna.platform.win32.WinNT;
import com.sun.jna.ptr.IntByReference;

/** The file calls of the Windows API, through JNA. */
final class NativeWindowsCalls implements WindowsCalls {
	private static final int SHARE_CONTENT = WinNT.FILE_SHARE_READ | WinNT.FILE_SHARE_WRITE;
	private static final int SHARE_ALL = SHARE_CONTENT | WinNT.FILE_SHARE_DELETE;
	/** BY_HANDLE_FILE_INFORMATION, in words of 32 bits. */
	private static final int INFORMATION_WORDS = 13;
	private static final int VOLUME = 7;
	private static final int INDEX_HIGH = 11;
	private static final int INDEX_LOW = 12;
	private static final int FILE_DISPOSITION_INFO_EX = 21;
	private static final int DELETE_IGNORING_READ_ONLY = 0x11;

	/** Follows no link. */
	private static Win32.Handle open(Path path, int access, int share, WinBase.SECURITY_ATTRIBUTES security,
			int creation, int flags) throws FileSystemException {
		WinNT.HANDLE handle = Kernel32.INSTANCE.CreateFile(Win32.name(path), access, share, security, creation,
				flags | WinNT.FILE_FLAG_OPEN_REPARSE_POINT, null);
		Win32.check(!WinBase.INVALID_HANDLE_VALUE.equals(handle), path);
		return new Win32.Handle(handle);
	}

	private static Win32.Handle open(Path path, int access, int share) throws FileSystemException {
		// Without this flag, no directory can be opened.
		return open(path, access, share, null, WinNT.OPEN_EXISTING, WinNT.FILE_FLAG_BACKUP_SEMANTICS);
	}

	@Override
	public Object identity(Path path) throws IOException {
		try (Win32.Handle file = open(path, 0, SHARE_ALL)) {
			int[] words = new int[INFORMATION_WORDS];
			Win32.check(Win32.call("kernel32", "GetFileInformationByHandle", file.value, words), path);
			return List.of(words[VOLUME], words[INDEX_HIGH], words[INDEX_LOW]);
		}
	}

	@Override
	public Closeable createPrivate(Path file) throws IOException {
		return create(file, SecurityDescriptor.userOnly(false));
	}

	@Override
	public Closeable createLike(Path file, Path old) throws IOException {
		return create(file, SecurityDescriptor.accessList(old));
	}

	private static Closeable create(Path file, SecurityDescriptor security) throws IOException {
		return open(file, WinNT.GENERIC_WRITE, SHARE_CONTENT, security.forNewFile(), WinNT.CREATE_NEW, 0);
	}

	@Override
	public void createPrivateDirectory(Path directory) throws IOException {
		Win32.check(Kernel32.INSTANCE.CreateDirectory(Win32.name(directory),
				SecurityDescriptor.userOnly(true).forNewFile()), directory);
	}

	@Override
	public void copyAccessList(Path from, Path to) throws IOException {
		SecurityDescriptor.accessList(from).applyTo(to);
	}

	@Override
	public Optional<String> otherOwner(Path path) throws IOException {
		return SecurityDescriptor.otherOwner(path);
	}

	@Override
	public List<String> otherUsers(Path path) throws IOException {
		return SecurityDescriptor.accessList(path).otherUsers();
	}

	@Override
	public boolean isHeld(Path path) {
		try {
			open(path, WinNT.DELETE, SHARE_ALL).close();
			return false;
		} catch (FileSystemException e) {
			return e instanceof Win32.InUse;
		}
	}

	@Override
	public Closeable hold(Path directory) throws IOException {
		return open(directory, WinNT.FILE_LIST_DIRECTORY, SHARE_CONTENT);
	}

	@Override
	public Optional<Closeable> openAlone(Path file) throws IOException {
		try {
			return Optional.of(open(file, WinNT.GENERIC_WRITE | WinNT.DELETE, 0, null, WinNT.OPEN_ALWAYS,
					WinNT.FILE_FLAG_DELETE_ON_CLOSE));
		} catch (Win32.InUse e) {
			return Optional.empty();
		}
	}

	@Override
	public void rename(Path from, Path to) throws IOException {
		Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
	}

	@Override
	public void delete(Path path) throws IOException {
		try {
			Files.delete(path);
		} catch (AccessDeniedException e) {
			if (!deleteReadOnly(path)) {
				Files.setAttribute(path, "dos:readonly", false, LinkOption.NOFOLLOW_LINKS);
				Files.delete(path);
			}
		}
	}

	/** Leaves the file's other names read-only. Not every file system can do that. */
	private static boolean deleteReadOnly(Path path) {
		try (Win32.Handle file = open(path, WinNT.DELETE, SHARE_ALL)) {
			return Win32.call("kernel32", "SetFileInformationByHandle", file.value, FILE_DISPOSITION_INFO_EX,
					new IntByReference(DELETE_IGNORING_READ_ONLY), Integer.BYTES);
		} catch (FileSystemException e) {
			return false;
		}
	}
}
