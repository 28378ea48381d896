package org.clusterwright.model.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/** The one way from a file's bytes to its text. They are UTF-8 unless a byte order mark says otherwise. */
public record TextBytes(byte[] bytes, Optional<ByteOrderMark> mark) {
	/** The message is a clause that says where and why. */
	public static final class NotText extends IOException {
		private static final long serialVersionUID = 1L;

		private final String before;

		NotText(String before, String why) {
			super(why);
			this.before = before;
		}

		/** The text up to the fault. */
		public String before() {
			return before;
		}
	}

	public static TextBytes of(byte[] bytes) {
		try (BOMInputStream in = BOMInputStream.builder().setByteArray(bytes)
				.setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE).get()) {
			return new TextBytes(bytes, Optional.ofNullable(in.getBOM()));
		} catch (IOException e) {
			throw new UncheckedIOException("reading from memory has failed", e);
		}
	}

	public Charset charset() {
		return mark.map(found -> Charset.forName(found.getCharsetName())).orElse(StandardCharsets.UTF_8);
	}

	public boolean isMarked() {
		return mark.isPresent();
	}

	/** The text, with U+FFFD for what is none. */
	public String lenient() {
		return new String(bytes, start(), bytes.length - start(), charset());
	}

	/** The text of a file that is written back or compared byte for byte, and so must be UTF-8. */
	public String utf8() throws NotText {
		if (!charset().equals(StandardCharsets.UTF_8)) {
			throw new NotText("", "it is in UTF-16");
		}
		ByteBuffer input = ByteBuffer.wrap(bytes, start(), bytes.length - start());
		try {
			return charset().newDecoder().decode(input).toString();
		} catch (CharacterCodingException e) {
			String before = new String(bytes, start(), input.position() - start(), charset());
			throw new NotText(before, "line %d has the byte 0x%02X, as in Latin-1 or Windows-1252"
					.formatted((before + ".").lines().count(), bytes[input.position()]));
		}
	}

	private int start() {
		return mark.map(ByteOrderMark::length).orElse(0);
	}
}
