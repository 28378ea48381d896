package org.clusterwright.cli;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.util.jar.Attributes;
import java.util.jar.Manifest;

/** Says which Clusterwright this is. */
final class Version extends Verb {
	Version() {
		super("version", "print the version");
	}

	@Override
	Syntax syntax() {
		return new Syntax("");
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		if (!call.arguments().operands().isEmpty()) {
			throw new UsageException("version takes no arguments");
		}
		streams.out().line("clusterwright " + version() + " (Java " + Runtime.version().feature() + ")");
		return OK;
	}

	/** From the manifest of our own bundle; run from a directory of classes it has none. */
	static String version() throws IOException {
		String here = Version.class.getName().replace('.', '/') + ".class";
		String self = String.valueOf(Version.class.getClassLoader().getResource(here));
		if (!self.startsWith("jar:")) {
			return "(development)";
		}
		URL manifest = URI.create(self.substring(0, self.length() - here.length()) + "META-INF/MANIFEST.MF").toURL();
		try (InputStream in = manifest.openStream()) {
			Attributes attributes = new Manifest(in).getMainAttributes();
			return String.valueOf(attributes.getValue("Bundle-Version"));
		}
	}
}
