#include "actors/http/api/files/download_request.hpp"

#include <string>

namespace jindou::actors::http {

/// The address overrides the stored type. A browser would run the scripts of a
/// file whose uploader has chosen a type such as "image/png; a=b, text/html".
bucket_request download_of(std::string_view key, std::string_view type,
                           std::string_view name) {
  std::string disposition = type.empty() ? "attachment" : "inline";
  if (!name.empty())
    disposition += "; filename*=UTF-8''" + percent_encoded(name);
  bucket_request res{"GET", key, link_url_life};
  res.query["response-content-disposition"] = disposition;
  res.query["response-content-type"]
    = type.empty() ? "application/octet-stream" : type;
  return res;
}

} // namespace jindou::actors::http
