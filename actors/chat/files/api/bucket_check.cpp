#include "actors/chat/files/api/bucket_check.hpp"

#include "actors/chat/files/api/bucket_deletion.hpp"
#include "actors/chat/files/api/bucket_warnings.hpp"
#include "messages/basics/bucket_url.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/origins.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/text/text_encoding.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

constexpr std::string_view probe_content = "jindou-node --check-bucket\n";

/// Two steps upload to further keys, which end with these.
constexpr auto longer_probe_suffix = ".png";
constexpr auto copied_probe_suffix = ".gif";

/// A store must not serve this type as it was announced.
constexpr std::string_view probe_type = "text/html";

constexpr std::string_view copy_source_advice
  = "the store obeys an unsigned x-amz-copy-source, so a user can copy the "
    "files of others, and exceed the limits. Update the store (SeaweedFS: 4.21 "
    "or later), or let a proxy drop all headers that begin with x-amz-";

bool store_accepts(const bucket_response& x) {
  return x.status >= 200 && x.status < 300;
}

bool store_rejects(const bucket_response& x) {
  return x.status >= 400 && x.status < 500;
}

std::string store_header(const bucket_response& x, const std::string& name) {
  const auto found = x.headers.find(name);
  return found == x.headers.end() ? "" : found->second;
}

/// True if a CORS header, which is a list with commas, allows `wanted`.
bool cors_allows(const bucket_response& x, const std::string& what,
                 std::string_view wanted) {
  const auto list = lower_case(store_header(x, "access-control-allow-" + what));
  const auto entries = entries_of_list(list);
  return std::ranges::any_of(entries, [name = lower_case(wanted)](auto one) {
    return one == name || one == "*";
  });
}

/// Browsers accept no list of origins.
bool cors_allows_origin(const bucket_response& x, const std::string& origin) {
  const auto allowed = store_header(x, "access-control-allow-origin");
  return allowed == origin || allowed == "*";
}

/// Returns the possible values of `x-amz-copy-source` for a key. The value
/// begins with the bucket's name, which is in the path or in the host.
std::vector<std::string> copy_sources_of(const option_sections::files& files,
                                         const std::string& key) {
  const auto url = parse_bucket_url(files.bucket_url).value_or(bucket_url{});
  const auto path = url.path + '/' + key;
  const auto from_host
    = '/' + url.host.substr(0, url.host.find_first_of(".:")) + path;
  if (url.path.empty())
    return {from_host};
  return {path, from_host};
}

class bucket_checker {
public:
  bucket_checker(const option_values& options, std::int64_t now_ms,
                 byte_span random, send_probe_fun send)
      : options_(options),
        now_ms_(now_ms),
        key_(new_file_key(well_known::system_uid, {0, "check"}, "", random)),
        upload_(upload_probe(key_, probe_content)),
        download_(download_probe(key_)),
        send_(std::move(send)) {
    // nop
  }

  std::vector<bucket_finding> run() && {
    for (auto& text : bucket_warnings(options_.files))
      add(grade::warning, std::move(text));
    if (check_upload()) {
      check_download();
      check_privacy();
      check_replacement();
      check_length();
      check_copy();
      check_origins();
      check_deletion();
    }
    return std::move(findings_);
  }

private:
  using grade = bucket_finding::grade;

  void add(grade is, std::string text) {
    findings_.push_back({is, std::move(text)});
  }

  bucket_probe upload_probe(const std::string& key,
                            std::string_view content) const {
    auto x
      = upload_of({key, content.size(), probe_type}, options_.files, now_ms_);
    return {"PUT", std::move(x.url), std::move(x.headers),
            std::string{content}};
  }

  bucket_probe download_probe(const std::string& key) const {
    return {"GET", download_signer{options_.files, now_ms_}.url_of(key)};
  }

  bool check_upload() {
    const auto got = send_(upload_);
    if (store_accepts(got))
      add(grade::ok, "upload: the store has accepted the file " + key_);
    else
      add(grade::wrong, "upload: " + store_failure(got));
    return store_accepts(got);
  }

  void check_download() {
    const auto got = send_(download_);
    if (!store_accepts(got))
      return add(grade::wrong, "download: " + store_failure(got));
    if (got.body != probe_content)
      return add(grade::wrong, "download: the content is not that of the "
                               "upload. Check files.bucket-url");
    if (store_header(got, "content-type") != served_type_of(key_)
        || !store_header(got, "content-disposition").starts_with("attachment"))
      return add(grade::wrong,
                 "download: the store ignores the signed type or disposition, "
                 "so a file can run scripts. Check files.store");
    add(grade::ok, "download: it has the content and the signed type");
    if (store_header(got, "cache-control").find("max-age") == std::string::npos)
      add(grade::warning, "cache: the store ignores response-cache-control, so "
                          "browsers may load a file again");
  }

  /// Sends a request that the store must reject.
  void expect_rejection(const std::string& step, const bucket_probe& x,
                        const std::string& otherwise) {
    const auto got = send_(x);
    if (store_rejects(got))
      add(grade::ok, step + ": rejected with " + std::to_string(got.status));
    else
      add(grade::wrong,
          step + ": " + (store_accepts(got) ? otherwise : store_failure(got)));
  }

  void check_privacy() {
    expect_rejection("download without a signature",
                     {"GET", download_.url.substr(0, download_.url.find('?'))},
                     "anybody can read the files. Make the bucket private");
  }

  void check_replacement() {
    if (!store_kind_of(options_.files).guard_header.empty())
      expect_rejection("second upload", upload_,
                       "a sender can replace a sent file. Check files.store. "
                       "OSS and COS need a bucket without versioning");
  }

  /// It needs another key, because the store rejects each upload of the first.
  void check_length() {
    auto longer = upload_probe(key_ + longer_probe_suffix, probe_content);
    longer.body += probe_content;
    for (auto& [name, value] : longer.headers)
      if (name == "Content-Length")
        value = std::to_string(longer.body.size());
    expect_rejection("upload of a longer file", longer,
                     "the store ignores the signed length, so files.bytes-max "
                     "and files.daily-bytes-max do not hold");
  }

  /// The upload is empty, because some stores reject a copy that has a body.
  void check_copy() {
    const std::string step = "upload that copies a file: ";
    const auto key = key_ + copied_probe_suffix;
    bucket_response got;
    // A store that obeys the header can also reject a wrong name of the bucket.
    for (const auto& source : copy_sources_of(options_.files, key_)) {
      auto copy = upload_probe(key, "");
      copy.headers.emplace_back("x-amz-copy-source", source);
      got = send_(copy);
      if (!store_rejects(got) || got.status == 404)
        break;
    }
    // Status 404 means that the store has looked for the source.
    if (got.status == 404)
      return add(grade::wrong, step + std::string{copy_source_advice});
    if (store_rejects(got))
      return add(grade::ok,
                 step + "rejected with " + std::to_string(got.status));
    if (store_accepts(got))
      got = send_(download_probe(key));
    if (!store_accepts(got))
      add(grade::wrong, step + store_failure(got));
    else if (got.body.empty())
      add(grade::ok, step + "x-amz-copy-source has no effect");
    else
      add(grade::wrong, step + std::string{copy_source_advice});
  }

  void check_origins() {
    const auto origins = entries_of_list(options_.client_api.origins);
    if (origins.empty())
      add(grade::warning,
          "CORS: not checked, because client-api.origins is empty. If a web "
          "page has another origin than the bucket, add "
          "--client-api.origins=ORIGIN to this command");
    for (const auto x : origins)
      check_origin(x == "*" ? "https://any.example" : std::string{x});
  }

  void check_origin(const std::string& origin) {
    const auto step = "CORS for " + origin + ": ";
    if (upload_.url.starts_with(origin + '/'))
      return add(grade::ok, step + "the bucket has this origin");
    auto missing = missing_for_upload(origin);
    if (missing.empty()
        && !cors_allows_origin(
          send_({"GET", download_.url, {{"Origin", origin}}}), origin))
      missing = "the method GET";
    if (missing.empty())
      add(grade::ok, step + "uploads and downloads are allowed");
    else
      add(grade::wrong, step + "the bucket's CORS rule must allow " + missing);
  }

  /// Sends the preflight request of a browser.
  std::string missing_for_upload(const std::string& origin) const {
    std::string names = "content-type";
    if (const auto x = store_kind_of(options_.files).guard_header; !x.empty())
      names += ',' + lower_case(x);
    const auto got = send_({"OPTIONS",
                            upload_.url,
                            {{"Origin", origin},
                             {"Access-Control-Request-Method", "PUT"},
                             {"Access-Control-Request-Headers", names}}});
    // Most stores reject the whole request, and do not say which part is wrong.
    if (!store_accepts(got) || !cors_allows_origin(got, origin))
      return "this origin, the method PUT and the headers " + names;
    if (!cors_allows(got, "methods", "PUT"))
      return "the method PUT";
    for (const auto name : entries_of_list(names))
      if (!cors_allows(got, "headers", name))
        return "the header " + std::string{name};
    return {};
  }

  void check_listing() {
    const auto got = list_in_bucket(options_.files, {key_}, now_ms_, send_);
    if (got && std::ranges::count(got->keys, key_) != 0)
      add(grade::ok, "listing: it has the file");
    else
      add(grade::warning,
          "listing: " + (got ? "it lacks the file" : got.error())
            + ". Only the shell command `files erase` lists files");
  }

  void check_deletion() {
    if (options_.files.delete_url.empty())
      return add(grade::warning,
                 "deletion: files.delete-url is empty, so the node deletes no "
                 "files, and the file of this check stays");
    check_listing();
    auto is_hidden = false;
    for (const auto* suffix : {"", longer_probe_suffix, copied_probe_suffix}) {
      const auto done
        = delete_from_bucket(options_.files, key_ + suffix, now_ms_, send_);
      if (!done)
        return add(grade::wrong, "deletion: " + done.error());
      is_hidden = is_hidden || *done == deletion::hidden;
    }
    if (is_hidden)
      add(grade::warning, "deletion: " + std::string{versioning_advice});
    // A store also confirms the deletion of a key that it has never had.
    expect_rejection("download after the deletion", download_,
                     "the file is still there. files.delete-url must name the "
                     "same bucket and folder as files.bucket-url");
  }

  const option_values& options_;
  std::int64_t now_ms_;
  std::string key_;
  bucket_probe upload_;
  bucket_probe download_;
  send_probe_fun send_;
  std::vector<bucket_finding> findings_;
};

} // namespace

std::vector<bucket_finding> check_bucket(const option_values& options,
                                         std::int64_t now_ms, byte_span random,
                                         send_probe_fun send) {
  return bucket_checker{options, now_ms, random, std::move(send)}.run();
}

} // namespace jindou::actors::http
