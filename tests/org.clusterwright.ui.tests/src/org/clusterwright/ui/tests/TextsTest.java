package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Properties;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class TextsTest {

	@TestFactory
	Stream<DynamicTest> everyKeyHasATextAndEveryTextAKey() throws ClassNotFoundException {
		// These packages are not exported.
		ClassLoader ui = org.clusterwright.ui.Messages.class.getClassLoader();
		return Stream.of(org.clusterwright.ui.Messages.class, org.clusterwright.ui.editor.forms.FormMessages.class, org.clusterwright.ui.editor.forms.pages.OverviewMessages.class,
				org.clusterwright.ui.imports.Messages.class, org.clusterwright.rcp.Messages.class,
						org.clusterwright.ui.browse.Messages.class, org.clusterwright.ui.preferences.Messages.class, org.clusterwright.remote.ui.logs.Messages.class, org.clusterwright.remote.ui.terminal.Messages.class,
				ui.loadClass("org.clusterwright.ui.export.ExportMessages"),
				ui.loadClass("org.clusterwright.ui.monitoring.Messages"),
				ui.loadClass("org.clusterwright.ui.prove.Messages"),
				org.clusterwright.remote.ui.changes.Messages.class,
				org.clusterwright.remote.ui.resources.Messages.class,
				org.clusterwright.ui.wizards.Messages.class, org.clusterwright.remote.ui.runbook.Messages.class).map(m -> DynamicTest.dynamicTest(m.getName(), () -> {
			Properties texts = new Properties();
			try (InputStream in = m.getResourceAsStream("messages.properties")) {
				texts.load(in);
			}
			TreeSet<String> keys = Arrays.stream(m.getFields()).filter(f -> Modifier.isStatic(f.getModifiers()) && f.getType() == String.class).map(Field::getName)
					.collect(Collectors.toCollection(TreeSet::new));
			assertEquals(keys, new TreeSet<>(texts.stringPropertyNames()));
		}));
	}
}
