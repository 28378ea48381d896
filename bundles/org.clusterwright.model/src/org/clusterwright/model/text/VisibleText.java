package org.clusterwright.model.text;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * What others wrote into a log, made safe to show: whoever can log a line could otherwise send commands to the terminal of the one who reads it. Control characters and those that
 * turn the direction of writing are named, as {@code <1B>} and {@code <U+202E>}, and so are bytes that are no UTF-8.
 */
public final class VisibleText {
	private static final VarHandle EIGHT = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
	private static final long EACH = 0x0101010101010101L;
	private static final long TOPS = 0x8080808080808080L;

	private VisibleText() {
	}

	/** Nothing but printable ASCII: nearly every line. */
	public static boolean isPlain(byte[] text, int from, int to) {
		int at = from;
		for (; at <= to - 8; at += 8) {
			long eight = (long) EIGHT.get(text, at);
			long deletes = eight ^ 0x7F * EACH;
			if (((eight | eight - 0x20 * EACH | deletes - EACH) & TOPS) != 0) {
				return false;
			}
		}
		for (; at < to; at++) {
			if (text[at] < 0x20 || text[at] == 0x7F) {
				return false;
			}
		}
		return true;
	}

	public static String of(byte[] text, int from, int to) {
		if (isPlain(text, from, to)) {
			return new String(text, from, to - from, StandardCharsets.US_ASCII);
		}
		try {
			return of(StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(text, from, to - from)).toString());
		} catch (CharacterCodingException e) {
			StringBuilder shown = new StringBuilder();
			for (int i = from; i < to; i++) {
				shown.append(text[i] < 0 ? name(text[i] & 0xFF) : of(String.valueOf((char) text[i])));
			}
			return shown.toString();
		}
	}

	public static String of(String text) {
		if (text.codePoints().noneMatch(VisibleText::hidden)) {
			return text;
		}
		StringBuilder shown = new StringBuilder();
		text.codePoints().forEach(c -> {
			if (hidden(c)) {
				shown.append(name(c));
			} else {
				shown.appendCodePoint(c);
			}
		});
		return shown.toString();
	}

	/** JSON that says the same without a character that a terminal could obey. */
	public static String escaped(String json) {
		if (json.codePoints().noneMatch(VisibleText::hidden)) {
			return json;
		}
		StringBuilder escaped = new StringBuilder();
		for (char c : json.toCharArray()) {
			escaped.append(hidden(c) ? "\\u%04x".formatted((int) c) : String.valueOf(c));
		}
		return escaped.toString();
	}

	private static boolean hidden(int character) {
		return switch (Character.getType(character)) {
			case Character.CONTROL -> character != '\t';
			case Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR, Character.SURROGATE, Character.PRIVATE_USE, Character.UNASSIGNED -> true;
			default -> false;
		};
	}

	private static String name(int character) {
		return (character < 0x100 ? "<%02X>" : "<U+%04X>").formatted(character).toUpperCase(Locale.ROOT);
	}
}
