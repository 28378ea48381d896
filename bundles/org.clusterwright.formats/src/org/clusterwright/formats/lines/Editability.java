package org.clusterwright.formats.lines;

import java.util.regex.Pattern;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.WholeTexts;

/** What a generated file keeps of an edit. */
public enum Editability {
	/** An added line stays where it was typed. */
	LINES,
	/** The checks must see every setting, so an added one becomes a statement, and the design orders its section. */
	SETTINGS,
	/** Only the values that come from the design can change, as in scripts. */
	VALUES;

	private static final Pattern STRUCTURED = Pattern.compile("/etc/corosync/corosync\\.conf"
			+ "|(?!/etc/firewalld/).*\\.xml|/etc/cluster/cluster\\.conf");
	/** A line in a repository's files could turn the check of signatures off. */
	private static final Pattern CLOSED = Pattern.compile("/\\.clusterwright/.*"
			+ "|/etc/(hostname|.*/clusterwright-[^/]+\\.(sources|repo|asc))");

	public static Editability of(NativeFile file) {
		String path = file.path().text();
		if (isWholeText(file)) {
			return LINES;
		} else if (file.content().text().startsWith("#!") && file.syntax() == NativeSyntax.SHELL
				|| CLOSED.matcher(path).matches()) {
			return VALUES;
		}
		return file.syntax() == NativeSyntax.DRBD || STRUCTURED.matcher(path).matches() ? SETTINGS : LINES;
	}

	/** Whether the design holds all of the file, as {@code raw PATH at file}. */
	static boolean isWholeText(NativeFile file) {
		return file.content().originAt(0).map(origin -> origin.element() instanceof Raw raw
				&& WholeTexts.ANCHOR.equals(raw.getAnchor()) && file.path().text().equals(raw.getPath())).orElse(true);
	}
}
