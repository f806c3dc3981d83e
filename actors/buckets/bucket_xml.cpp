#include "actors/buckets/bucket_xml.hpp"

#include "messages/system/time.hpp"
#include "messages/text/text_encoding.hpp"
#include "messages/text/visible_text.hpp"

#include <chrono>
#include <pugixml.hpp>
#include <sstream>

namespace jindou::actors::http {

namespace {

constexpr std::size_t store_code_bytes_max = 64;
constexpr std::size_t store_message_bytes_max = 240;

/// A longer word can be a signature, a token or a signed address.
constexpr std::size_t store_word_bytes_max = 39;

std::string shortened_message(const std::string& text) {
  std::string res;
  std::istringstream words{text};
  for (std::string x; res.size() < store_message_bytes_max && words >> x;)
    res.append(res.empty() ? "" : " ")
      .append(x.size() > store_word_bytes_max ? "..." : x);
  return visible(res);
}

listed_object listed_object_in(const pugi::xml_node& x) {
  listed_object res{x.child_value("Key"), x.child("Size").text().as_ullong(),
                    x.child_value("VersionId"),
                    std::string_view{x.name()} == "DeleteMarker",
                    x.child("IsLatest").text().as_bool()};
  if (const auto ms = parse_moment_with_zone(x.child_value("LastModified")))
    res.modified = std::chrono::sys_seconds{std::chrono::seconds{*ms / 1'000}};
  return res;
}

} // namespace

store_error store_error_in(std::string_view body) {
  // The parser keeps what precedes an error in the syntax.
  pugi::xml_document all;
  all.load_buffer(body.data(), body.size());
  const auto text_of = [&all](std::string_view name) -> std::string {
    return all.find_node([name](const auto& x) { return x.name() == name; })
      .child_value();
  };
  return {text_of("Code").substr(0, store_code_bytes_max),
          shortened_message(text_of("Message")), text_of("Region")};
}

std::optional<listing_page> listing_in(std::string_view body) {
  pugi::xml_document all;
  if (!all.load_buffer(body.data(), body.size()))
    return std::nullopt;
  const auto root = all.document_element();
  if (const std::string_view name = root.name();
      name != "ListBucketResult" && name != "ListVersionsResult")
    return std::nullopt;
  listing_page res{{}, root.child("IsTruncated").text().as_bool()};
  for (const auto& x : root.children())
    if (const std::string_view name = x.name();
        name == "Contents" || name == "Version" || name == "DeleteMarker")
      res.objects.push_back(listed_object_in(x));
  for (const auto& [element, parameter] :
       {std::pair{"NextContinuationToken", "continuation-token"},
        {"NextKeyMarker", "key-marker"},
        {"NextVersionIdMarker", "version-id-marker"}})
    if (const std::string value = root.child_value(element); !value.empty())
      res.next[parameter] = value;
  return res;
}

bool is_broken_xml(std::string_view body) {
  return body.starts_with('<') && !lower_case(body).contains("<html")
         && !pugi::xml_document{}.load_buffer(body.data(), body.size());
}

} // namespace jindou::actors::http
