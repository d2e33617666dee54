/**
 * The formatter and the linters, as tests. So they run beside the other tests, and a build without tests leaves them out.
 * They take longest, and the name of this package lets them begin first.
 */
package barnabas.verify;
