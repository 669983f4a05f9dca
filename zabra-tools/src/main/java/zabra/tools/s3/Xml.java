package zabra.tools.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** An element of an answer, or the whole document. The lean image has only Java's SAX parser. */
final class Xml {
    private final String name;
    private final StringBuilder text = new StringBuilder();
    private final List<Xml> children = new ArrayList<>();

    private Xml(String name) {
        this.name = name;
    }

    /** Returns a document without elements if the bytes are not XML. */
    static Xml parse(byte[] bytes) {
        Deque<Xml> open = new ArrayDeque<>(List.of(new Xml("")));
        DefaultHandler handler =
                new DefaultHandler() {
                    @Override
                    public void startElement(String uri, String local, String name, Attributes a) {
                        Xml child = new Xml(name);
                        open.getLast().children.add(child);
                        open.addLast(child);
                    }

                    @Override
                    public void characters(char[] characters, int start, int length) {
                        open.getLast().text.append(characters, start, length);
                    }

                    @Override
                    public void endElement(String uri, String local, String name) {
                        open.removeLast();
                    }
                };
        try {
            SAXParserFactory factory = SAXParserFactory.newDefaultInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.newSAXParser().parse(new ByteArrayInputStream(bytes), handler);
            return open.getFirst();
        } catch (SAXException | IOException e) {
            return new Xml("");
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException(e);
        }
    }

    List<Xml> all(String child) {
        return children.stream().filter(each -> each.name.equals(child)).toList();
    }

    /** The first element with this name, at any depth. */
    Optional<Xml> find(String wanted) {
        Deque<Xml> left = new ArrayDeque<>(children);
        while (!left.isEmpty()) {
            Xml next = left.removeFirst();
            if (next.name.equals(wanted)) {
                return Optional.of(next);
            }
            left.addAll(next.children);
        }
        return Optional.empty();
    }

    /** Its text; empty if there is no such element. */
    String text(String wanted) {
        return find(wanted).map(found -> found.text.toString()).orElse("");
    }
}
