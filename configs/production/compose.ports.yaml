# A part of compose.yaml, which uses the second service if CHAT_HOST is set.
services:
  proxy:
    environment:
      SITE_ADDRESS: http://localhost:8000
    ports:
      - 127.0.0.1:8000:8000

  proxy-public:
    environment:
      SITE_ADDRESS: https://${CHAT_HOST:-}
    ports:
      - 80:80 # for the certificate, and a redirect to HTTPS
      - 443:443
