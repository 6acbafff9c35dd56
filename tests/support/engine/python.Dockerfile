# A stand-in for python:3.15-slim. Like that image, it has no bytecode for the standard library.
# Its apt and pip install from local folders.
FROM localhost/debian
ADD python3.15.tar /usr/local
COPY wheels /opt/wheels
RUN find /usr/local/lib/python3.15 -name '*.pyc' -delete \
    && printf '[global]\nno-index = true\nfind-links = /opt/wheels\n' >/etc/pip.conf \
    && cd /opt \
    && mv tini_*.deb tini.deb \
    && dpkg-deb --field tini.deb >Packages \
    && echo "Filename: ./tini.deb" >>Packages \
    && echo "Size: $(stat --format %s tini.deb)" >>Packages \
    && echo "SHA256: $(sha256sum tini.deb | cut -c -64)" >>Packages \
    && echo 'deb [trusted=yes] file:/opt ./' >/etc/apt/sources.list
