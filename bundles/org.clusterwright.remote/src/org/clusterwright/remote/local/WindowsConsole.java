package org.clusterwright.remote.local;

import java.io.ByteArrayInputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import com.sun.jna.platform.win32.Kernel32;
import com.sun.jna.platform.win32.Kernel32Util;
import com.sun.jna.platform.win32.WinBase;
import com.sun.jna.platform.win32.WinNT;
import com.sun.jna.platform.win32.Wincon;
import com.sun.jna.ptr.IntByReference;

/** The console of Windows. It is read and written in UTF-16, so its code page is neither used nor changed. */
final class WindowsConsole implements LocalConsole {
	private static final Kernel32 KERNEL = Kernel32.INSTANCE;
	static final LocalConsole INSTANCE = new WindowsConsole();

	private static final int COOKED = Wincon.ENABLE_LINE_INPUT | Wincon.ENABLE_PROCESSED_INPUT
			| Wincon.ENABLE_ECHO_INPUT;
	private static final int CHUNK = 4096;
	private static final int EVENTS_AT_ONCE = 32;
	private static final int ALT = 0x12;
	private static final String CTRL_Z = "\u001a";
	private static final long RESIZE_POLL_MILLIS = 250;

	private final WinNT.HANDLE keys = open("CONIN$");
	private final WinNT.HANDLE screen = open("CONOUT$");
	/** The shell shares the console, and gets it back as it was, also after Ctrl+C. */
	private final Deque<Runnable> undoAtExit = new ConcurrentLinkedDeque<>();
	private volatile boolean isRaw;

	private WindowsConsole() {
		Runtime.getRuntime().addShutdownHook(new Thread(() -> undoAtExit.forEach(Runnable::run)));
	}

	private static WinNT.HANDLE open(String device) {
		return KERNEL.CreateFile(device, WinNT.GENERIC_READ | WinNT.GENERIC_WRITE,
				WinNT.FILE_SHARE_READ | WinNT.FILE_SHARE_WRITE, null, WinNT.OPEN_EXISTING, 0, null);
	}

	private static boolean isConsole(WinNT.HANDLE handle) {
		return KERNEL.GetConsoleMode(handle, new IntByReference());
	}

	private static boolean isConsole(int standard) {
		return isConsole(KERNEL.GetStdHandle(standard));
	}

	/** Returns what undoes it. */
	private Runnable changeMode(WinNT.HANDLE handle, int on, int off) {
		IntByReference before = new IntByReference();
		KERNEL.GetConsoleMode(handle, before);
		Runnable undo = () -> KERNEL.SetConsoleMode(handle, before.getValue());
		undoAtExit.push(undo);
		KERNEL.SetConsoleMode(handle, (before.getValue() | on) & ~off);
		return () -> {
			if (undoAtExit.remove(undo)) {
				undo.run();
			}
		};
	}

	@Override
	public InputStream input() {
		return isConsole(Wincon.STD_INPUT_HANDLE) ? new Keys() : System.in;
	}

	@Override
	public OutputStream output(FileDescriptor descriptor) {
		int standard = descriptor == FileDescriptor.out ? Wincon.STD_OUTPUT_HANDLE : Wincon.STD_ERROR_HANDLE;
		if (isConsole(standard)) {
			changeMode(screen, Wincon.ENABLE_VIRTUAL_TERMINAL_PROCESSING, 0);
			return new Screen();
		}
		boolean isPipe = KERNEL.GetFileType(KERNEL.GetStdHandle(standard)) == WinNT.FILE_TYPE_PIPE;
		return new FileOutputStream(descriptor) {
			@Override
			public void write(byte[] bytes, int from, int length) throws IOException {
				try {
					super.write(bytes, from, length);
				} catch (IOException e) {
					// Windows has several messages for it, in the user's language.
					throw isPipe ? new IOException("Broken pipe", e) : e;
				}
			}
		};
	}

	@Override
	public boolean showsErrors() {
		return isConsole(Wincon.STD_ERROR_HANDLE);
	}

	/** A program that a service or an editor starts gets a hidden console, where nobody would ever answer. */
	@Override
	public boolean exists() {
		return isConsole(Wincon.STD_INPUT_HANDLE) || isConsole(Wincon.STD_OUTPUT_HANDLE) || showsErrors();
	}

	@Override
	public boolean isInteractive() {
		return isConsole(Wincon.STD_INPUT_HANDLE) && isConsole(Wincon.STD_OUTPUT_HANDLE);
	}

	@Override
	public Optional<Size> size() {
		Wincon.CONSOLE_SCREEN_BUFFER_INFO buffer = new Wincon.CONSOLE_SCREEN_BUFFER_INFO();
		if (!KERNEL.GetConsoleScreenBufferInfo(screen, buffer)) {
			return Optional.empty();
		}
		Wincon.SMALL_RECT window = buffer.srWindow;
		return Optional.of(new Size(window.Right - window.Left + 1, window.Bottom - window.Top + 1));
	}

	/** There is no signal, and the console's event is about its buffer, not its window. */
	@Override
	public void onResize(Runnable changed) {
		Thread.ofPlatform().daemon().name("console size").start(() -> {
			Optional<Size> known = size();
			while (true) {
				LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RESIZE_POLL_MILLIS));
				Optional<Size> now = size();
				if (!now.equals(known)) {
					known = now;
					changed.run();
				}
			}
		});
	}

	@Override
	public Runnable makeRaw() {
		Runnable input = changeMode(keys, Wincon.ENABLE_VIRTUAL_TERMINAL_INPUT, COOKED);
		Runnable output = changeMode(screen, Wincon.DISABLE_NEWLINE_AUTO_RETURN, 0);
		isRaw = true;
		return () -> {
			isRaw = false;
			output.run();
			input.run();
		};
	}

	@Override
	public Optional<String> ask(String question, boolean hidden) {
		Runnable undo = changeMode(keys, COOKED,
				Wincon.ENABLE_VIRTUAL_TERMINAL_INPUT | (hidden ? Wincon.ENABLE_ECHO_INPUT : 0));
		try {
			show(question.replace("\n", "\r\n"));
			return line().lines().findFirst().filter(line -> !line.startsWith(CTRL_Z));
		} catch (IOException e) {
			return Optional.empty();
		} finally {
			undo.run();
		}
	}

	/** Empty after Ctrl+C, and when the console has gone. */
	private String line() {
		char[] text = new char[CHUNK];
		IntByReference count = new IntByReference();
		boolean isRead = Win32.call("kernel32", "ReadConsoleW", keys, text, CHUNK, count, null);
		return isRead ? new String(text, 0, count.getValue()) : "";
	}

	/** Reads only what is there: a read that is still pending at exit can take the shell's next line. */
	private String rawKeys() {
		StringBuilder text = new StringBuilder();
		Wincon.INPUT_RECORD[] events = (Wincon.INPUT_RECORD[]) new Wincon.INPUT_RECORD().toArray(EVENTS_AT_ONCE);
		IntByReference count = new IntByReference();
		while ((text.isEmpty() || Character.isHighSurrogate(text.charAt(text.length() - 1)))
				&& KERNEL.WaitForSingleObject(keys, WinBase.INFINITE) == WinBase.WAIT_OBJECT_0
				&& KERNEL.ReadConsoleInput(keys, events, events.length, count)) {
			Stream.of(events).limit(count.getValue()).filter(event -> event.EventType == Wincon.INPUT_RECORD.KEY_EVENT)
					.map(event -> event.Event.KeyEvent)
					// A character that is entered by its number arrives when Alt is released.
					.filter(key -> key.uChar != 0 && (key.bKeyDown || key.wVirtualKeyCode == ALT))
					.forEach(key -> text.repeat(key.uChar, Math.max(1, key.wRepeatCount)));
		}
		return text.toString();
	}

	private void show(String text) throws IOException {
		if (!text.isEmpty() && !KERNEL.WriteConsole(screen, text, text.length(), new IntByReference(), null)) {
			throw new IOException(Kernel32Util.getLastErrorMessage());
		}
	}

	private final class Keys extends InputStream {
		private InputStream pending = InputStream.nullInputStream();

		private InputStream next() throws IOException {
			if (pending.available() == 0) {
				String text = isRaw ? rawKeys() : line();
				if (!isRaw) {
					text = text.startsWith(CTRL_Z) ? "" : text.replace("\r", "");
				}
				pending = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
			}
			return pending;
		}

		@Override
		public int read() throws IOException {
			return next().read();
		}

		@Override
		public int read(byte[] bytes, int from, int length) throws IOException {
			return length == 0 ? 0 : next().read(bytes, from, length);
		}
	}

	private final class Screen extends OutputStream {
		private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder()
				.onMalformedInput(CodingErrorAction.REPLACE);
		/** The first bytes of a character whose rest has not been written yet. */
		private ByteBuffer pending = ByteBuffer.allocate(0);

		@Override
		public void write(int one) throws IOException {
			write(new byte[] {(byte) one});
		}

		@Override
		public void write(byte[] bytes, int from, int length) throws IOException {
			pending = ByteBuffer.allocate(pending.remaining() + length).put(pending).put(bytes, from, length).flip();
			CharBuffer text = CharBuffer.allocate(CHUNK);
			boolean hasMore = true;
			while (hasMore) {
				hasMore = decoder.decode(pending, text.clear(), false).isOverflow();
				show(text.flip().toString());
			}
		}
	}
}
