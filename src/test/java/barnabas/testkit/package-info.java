/** Tests of the test kit from this build's classes. {@code OtherProjectIT} uses its jar. */
package barnabas.testkit;
