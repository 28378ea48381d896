package org.clusterwright.dsl.validation;

import java.io.IOException;
import java.io.StringReader;
import java.util.Locale;
import java.util.Optional;
import javax.xml.XMLConstants;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Raw text that goes inside an element of an XML file. */
public final class XmlFragments {
	private XmlFragments() {
	}

	/** Why the text is not a sequence of complete elements, in the same words in every locale. */
	public static Optional<String> problem(String text) {
		try {
			SAXParserFactory factory = SAXParserFactory.newInstance();
			factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
			factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
			SAXParser parser = factory.newSAXParser();
			parser.setProperty("http://apache.org/xml/properties/locale", Locale.ROOT);
			parser.parse(new InputSource(new StringReader("<fragment>" + text + "</fragment>")), new DefaultHandler());
			return Optional.empty();
		} catch (SAXException e) {
			return Optional.of(e.getMessage());
		} catch (IOException | ParserConfigurationException e) {
			throw new IllegalStateException("the JDK's XML parser does not work", e);
		}
	}
}
