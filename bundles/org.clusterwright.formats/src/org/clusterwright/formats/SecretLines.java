package org.clusterwright.formats;

import org.clusterwright.model.text.DataLines;

/** The one program with which scripts on a node read a secrets file. */
public final class SecretLines {
	private SecretLines() {
	}

	/** Shell code that puts the awk program into the variable {@code read_secrets}. */
	public static String shell() {
		return "# shellcheck disable=SC2016 # an awk program\nread_secrets='\n"
				+ DataLines.text(SecretLines.class, "secret-lines.awk") + "'\n";
	}
}
