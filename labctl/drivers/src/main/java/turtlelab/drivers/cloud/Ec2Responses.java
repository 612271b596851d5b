package turtlelab.drivers.cloud;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import turtlelab.drivers.exec.LabException;

/** A parser for the parts of EC2's XML responses that the driver uses. */
final class Ec2Responses {
    private static final int MAX_EXCERPT = 200;

    private Ec2Responses() {}

    static List<Ec2Instance> instances(String xml) {
        try {
            var response = parse(xml);
            if (!response.getTagName().endsWith("InstancesResponse")) { // do not mistake it for an empty list
                throw new SAXException("<" + response.getTagName() + "> is not an instance list");
            }
            return elements(response.getElementsByTagName("instanceId")).stream()
                    .map(id -> (Element) id.getParentNode())
                    .map(Ec2Responses::instance)
                    .toList();
        } catch (SAXException | IOException e) {
            throw unparsable(e);
        }
    }

    /** The EBS volumes that an image does not delete with its instances. */
    static List<EbsVolume> persistentVolumes(String xml) {
        try {
            return elements(parse(xml).getElementsByTagName("blockDeviceMapping")).stream()
                    .flatMap(mappings -> children(mappings).stream())
                    .filter(it -> child(it, "ebs").isPresent())
                    .filter(it -> !text(it, "ebs", "deleteOnTermination").equals("true"))
                    .map(it -> new EbsVolume(text(it, "deviceName"), text(it, "ebs", "volumeSize")))
                    .toList();
        } catch (SAXException | IOException e) {
            throw unparsable(e);
        }
    }

    private static LabException unparsable(Exception cause) {
        return LabException.unavailable("cannot parse the cloud's response: " + cause.getMessage());
    }

    private static Ec2Instance instance(Element item) {
        var address = text(item, "ipAddress");
        return new Ec2Instance(
                text(item, "instanceId"),
                text(item, "clientToken"),
                tag(item, "Name"),
                text(item, "instanceState", "name"),
                text(item, "stateReason", "message"),
                text(item, "privateIpAddress"),
                Optional.of(address).filter(it -> !it.isEmpty()));
    }

    private static String tag(Element item, String key) {
        return child(item, "tagSet").stream()
                .flatMap(set -> children(set).stream())
                .filter(tag -> text(tag, "key").equals(key))
                .map(tag -> text(tag, "value"))
                .findFirst()
                .orElse("");
    }

    /** The code and message of an error response, or the start of any other body. */
    static String errorText(String xml) {
        try {
            var errors = elements(parse(xml).getElementsByTagName("Error"));
            if (!errors.isEmpty()) {
                return text(errors.getFirst(), "Code") + ": " + text(errors.getFirst(), "Message");
            }
        } catch (SAXException | IOException _) { // not XML: the response is not from the API
            return xml.substring(0, Math.min(xml.length(), MAX_EXCERPT)).strip();
        }
        return xml.substring(0, Math.min(xml.length(), MAX_EXCERPT)).strip();
    }

    private static String text(Element element, String... path) {
        var here = Optional.of(element);
        for (var name : path) {
            here = here.flatMap(it -> child(it, name));
        }
        return here.map(it -> it.getTextContent().strip()).orElse("");
    }

    private static Optional<Element> child(Element element, String name) {
        return children(element).stream()
                .filter(it -> it.getTagName().equals(name))
                .findFirst();
    }

    private static List<Element> children(Element element) {
        return elements(element.getChildNodes());
    }

    private static List<Element> elements(NodeList nodes) {
        var elements = new ArrayList<Element>();
        for (int i = 0; i < nodes.getLength(); i++) {
            if (nodes.item(i).getNodeType() == Node.ELEMENT_NODE) {
                elements.add((Element) nodes.item(i));
            }
        }
        return elements;
    }

    private static Element parse(String xml) throws SAXException, IOException {
        try {
            var factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            var builder = factory.newDocumentBuilder();
            builder.setErrorHandler(null); // throw errors instead of printing them
            return builder.parse(new InputSource(new StringReader(xml))).getDocumentElement();
        } catch (ParserConfigurationException e) { // the JDK's own parser knows these features
            throw new IllegalStateException(e);
        }
    }
}
