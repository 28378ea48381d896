package org.clusterwright.tests.fuzz;

import java.util.Random;

/** Inserts, deletes and copies pieces of a text. */
public final class TextDamage {
	private static final String NASTY = "\0\r\n\t \"'\\#{};=$`\u00e4\ud83d\ude00x1";

	private TextDamage() {
	}

	public static String random(String text, Random random) {
		StringBuilder out = new StringBuilder(text);
		for (int i = random.nextInt(5); i >= 0; i--) {
			int at = random.nextInt(out.length() + 1);
			int end = Math.min(out.length(), at + random.nextInt(30));
			switch (random.nextInt(3)) {
				case 0 -> out.insert(at, NASTY.charAt(random.nextInt(NASTY.length())));
				case 1 -> out.delete(at, end);
				default -> out.insert(random.nextInt(out.length() + 1), out.substring(at, end));
			}
		}
		return out.toString();
	}
}
