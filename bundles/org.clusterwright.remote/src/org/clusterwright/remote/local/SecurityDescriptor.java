package org.clusterwright.remote.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.WString;
import com.sun.jna.platform.win32.AccCtrl;
import com.sun.jna.platform.win32.Advapi32;
import com.sun.jna.platform.win32.Advapi32Util;
import com.sun.jna.platform.win32.Kernel32;
import com.sun.jna.platform.win32.Win32Exception;
import com.sun.jna.platform.win32.WinBase;
import com.sun.jna.platform.win32.WinError;
import com.sun.jna.platform.win32.WinNT;
import com.sun.jna.ptr.IntByReference;
import com.sun.jna.ptr.PointerByReference;

/** The owner or access list of a file on Windows. Java's own view cannot keep a list from inheriting. */
final class SecurityDescriptor {
	private static final String USER = user();
	/** The system and the administrators can take any file. The last one stands for the file's owner. */
	private static final List<String> TRUSTED = List.of(USER, "S-1-5-18", "S-1-5-32-544", "S-1-3-4");
	private static final String EVERYONE = "S-1-1-0";
	private static final int SDDL_REVISION = 1;
	/** An access list has at most 64 KiB. */
	private static final int MOST_BYTES = 65 * 1024;

	/** In the self-relative format. */
	private final byte[] bytes;
	private final Memory memory;

	private SecurityDescriptor(byte[] bytes) {
		this.bytes = bytes;
		memory = new Memory(bytes.length);
		memory.write(0, bytes, 0, bytes.length);
	}

	/** From the process's token: looking up a name may need the domain controller. */
	private static String user() {
		WinNT.HANDLEByReference token = new WinNT.HANDLEByReference();
		if (!Advapi32.INSTANCE.OpenProcessToken(Kernel32.INSTANCE.GetCurrentProcess(), WinNT.TOKEN_QUERY, token)) {
			throw new Win32Exception(Native.getLastError());
		}
		try (Win32.Handle handle = new Win32.Handle(token.getValue()); Memory user = new Memory(MOST_BYTES)) {
			if (!Win32.call("advapi32", "GetTokenInformation", handle.value, WinNT.TOKEN_INFORMATION_CLASS.TokenUser,
					user, MOST_BYTES, new IntByReference())) {
				throw new Win32Exception(Native.getLastError());
			}
			return new WinNT.PSID(user.getPointer(0)).getSidString();
		}
	}

	/** Full access for this user and nothing inherited. A directory passes that on to what is in it. */
	static SecurityDescriptor userOnly(boolean isDirectory) {
		WString text = new WString("D:P(A;" + (isDirectory ? "OICI" : "") + ";FA;;;" + USER + ")");
		PointerByReference made = new PointerByReference();
		IntByReference size = new IntByReference();
		if (!Win32.call("advapi32", "ConvertStringSecurityDescriptorToSecurityDescriptorW", text, SDDL_REVISION, made,
				size)) {
			throw new Win32Exception(Native.getLastError());
		}
		byte[] bytes = made.getValue().getByteArray(0, size.getValue());
		Kernel32.INSTANCE.LocalFree(made.getValue());
		return new SecurityDescriptor(bytes);
	}

	static SecurityDescriptor accessList(Path path) throws IOException {
		return read(path, WinNT.DACL_SECURITY_INFORMATION);
	}

	private static SecurityDescriptor read(Path path, int part) throws IOException {
		Advapi32 api = Advapi32.INSTANCE;
		try (Memory found = new Memory(MOST_BYTES)) {
			if (api.GetFileSecurity(Win32.name(path), part, found, MOST_BYTES, new IntByReference())) {
				return new SecurityDescriptor(found.getByteArray(0, api.GetSecurityDescriptorLength(found)));
			}
			int code = Native.getLastError();
			if (code != WinError.ERROR_NOT_SUPPORTED && code != WinError.ERROR_INVALID_FUNCTION) {
				throw Win32.failure(code, path);
			}
			// The file system has neither owners nor lists: a header of revision 1 that is marked self-relative.
			return new SecurityDescriptor(Arrays.copyOf(new byte[] {1, 0, 0, (byte) 0x80}, 20));
		}
	}

	WinBase.SECURITY_ATTRIBUTES forNewFile() {
		WinBase.SECURITY_ATTRIBUTES attributes = new WinBase.SECURITY_ATTRIBUTES();
		attributes.lpSecurityDescriptor = memory;
		return attributes;
	}

	void applyTo(Path path) throws IOException {
		WinNT.SECURITY_DESCRIPTOR_RELATIVE parts = parts();
		if (parts.Dacl == 0 || Arrays.equals(bytes, accessList(path).bytes)) {
			return;
		}
		boolean inherits = (parts.Control & WinNT.SE_DACL_PROTECTED) == 0;
		int what = WinNT.DACL_SECURITY_INFORMATION;
		int code;
		if (Files.isDirectory(path)) {
			what |= inherits ? WinNT.UNPROTECTED_DACL_SECURITY_INFORMATION : WinNT.PROTECTED_DACL_SECURITY_INFORMATION;
			code = Advapi32.INSTANCE.SetNamedSecurityInfo(Win32.name(path), AccCtrl.SE_OBJECT_TYPE.SE_FILE_OBJECT, what,
					null, null, memory.share(parts.Dacl), null);
		} else {
			code = Advapi32.INSTANCE.SetFileSecurity(Win32.name(path), what, memory) ? 0 : Native.getLastError();
		}
		// Many shares let nobody change lists. What inherited its list before has then done so again.
		if (code != 0 && !(inherits && code == WinError.ERROR_ACCESS_DENIED)) {
			throw Win32.failure(code, path);
		}
	}

	static Optional<String> otherOwner(Path path) throws IOException {
		return Optional.ofNullable(read(path, WinNT.OWNER_SECURITY_INFORMATION).parts().getOwner())
				.map(WinNT.PSID::getSidString).filter(owner -> !TRUSTED.contains(owner) && !owner.equals(EVERYONE))
				.map(SecurityDescriptor::name);
	}

	List<String> otherUsers() {
		WinNT.ACL list = parts().getDiscretionaryACL();
		if (list == null) {
			return List.of(name(EVERYONE));
		}
		// An entry of another type, such as one with a condition, may let anybody in.
		return Stream.of(list.getACEs()).filter(entry -> entry.AceType != WinNT.ACCESS_DENIED_ACE_TYPE)
				.map(entry -> entry instanceof WinNT.ACCESS_ALLOWED_ACE allowed ? allowed.getSidString() : EVERYONE)
				.filter(user -> !TRUSTED.contains(user)).distinct().map(SecurityDescriptor::name).toList();
	}

	private WinNT.SECURITY_DESCRIPTOR_RELATIVE parts() {
		return new WinNT.SECURITY_DESCRIPTOR_RELATIVE(memory);
	}

	/** As icacls takes it. */
	private static String name(String sid) {
		try {
			return Advapi32Util.getAccountBySid(sid).fqn;
		} catch (Win32Exception e) {
			return "*" + sid;
		}
	}
}
