#include "actors/http/api/demo/demo_page.hpp"

#include "actors/http/api/json/json_body.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/server/public/public_paths.hpp"
#include "actors/http/server/query.hpp"
#include "actors/sessions/jwt/own_claims.hpp"
#include "actors/sessions/jwt/verifier.hpp"
#include "actors/sessions/stored_token.hpp"
#include "messages/basics/bucket_url.hpp"
#include "messages/basics/channel_id.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

namespace jindou::actors::http {

namespace {

std::vector<std::string> urls_in(std::string_view list) {
  std::vector<std::string> res;
  while (!list.empty()) {
    const auto end = std::min(list.find_first_of(", \t"), list.size());
    if (end > 0)
      res.emplace_back(list.substr(0, end));
    list.remove_prefix(std::min(end + 1, list.size()));
  }
  return res;
}

/// Returns how a policy allows `url`. A relative URL needs no entry.
std::string policy_source_of(std::string_view url) {
  const auto mark = url.find("://");
  if (mark == std::string_view::npos)
    return {};
  auto origin = url.substr(0, url.find_first_of("/?#", mark + 3));
  // A policy cannot name an IPv6 address, or a host with an underscore.
  if (origin.find_first_of("[_") != std::string_view::npos)
    origin = origin.substr(0, mark + 1);
  const auto is_plain = origin.find_first_not_of("abcdefghijklmnopqrstuvwxyz"
                                                 "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                                 "0123456789.-:/")
                        == std::string_view::npos;
  return std::string{is_plain ? origin : ""};
}

std::vector<std::string> client_api_urls(const http_options& x) {
  auto res = urls_in(x.config->demo.client_api_urls);
  if (res.empty() && !x.demo_client_api.empty())
    res.push_back(x.demo_client_api);
  return res;
}

bool has_signer(const http_options& x) {
  return !x.for_clients && !x.demo_secret.empty() && x.jwt != nullptr;
}

std::vector<std::string> signer_urls(const http_options& x) {
  return urls_in(x.for_clients ? "" : x.config->demo.signer_urls);
}

std::string demo_setup(const http_options& x) {
  const auto truth = [](bool value) { return value ? "true" : "false"; };
  const auto& config = x.config;
  const auto clients = client_api_urls(x);
  return json_object{}
    .json("signer_on", truth(has_signer(x) && !clients.empty()))
    .json("signer_urls", json_array(signer_urls(x), json_text))
    .json("client_api_urls", json_array(clients, json_text))
    .text("ws_addr", x.addresses.ws)
    .text("wss_addr", x.addresses.wss)
    .json("groups_on", truth(config->client_api.groups_on))
    .json("search_on", truth(config->search.on))
    .json("data_on", truth(!x.for_clients && config->demo.data_on))
    .json("edits_on", truth(!x.for_clients && config->demo.edits_on))
    .end();
}

std::string parse_demo_uid(json_fields& body) {
  auto uid = body.name("uid");
  body.refuse_if(
    is_blank(uid) || has_special_characters(uid) || !is_storable(uid)
      || !is_speakable(uid),
    "uid must not be empty or contain @, #, & or a control character");
  return uid;
}

/// It signs any uid. The login rejects banned users and system accounts.
http_answer sign_demo_token(const http_context& call) {
  const auto& options = call.options;
  // The page URL-encodes the secret, as it does with a stored token.
  const auto given
    = query_value("x=" + std::string{call.request.token}, "x").value_or("");
  if (!same_token(given, options.demo_secret))
    return plain_rejection(
      401, "the header 'token' must hold the content of demo.secret");
  const auto uid = parse_body(parse_demo_uid, call.request.body);
  if (!uid)
    return response_for_manager(uid.error());
  const auto token = options.jwt->sign(
    jwt::own_claims(options.config->jwt, *uid, options.jwt->now_ms() / 1'000));
  return {200, json_object{}.text("uid", *uid).text("token", token).end()};
}

/// Makes the relative links of the page work for the path without a slash.
void link_into_folder(std::string& page) {
  constexpr std::string_view link = "=\"./";
  for (auto at = page.find(link); at != std::string::npos;
       at = page.find(link, at))
    page.replace(at, link.size(), "=\"demo/");
}

http_answer demo_page_part(const http_context& call, const demo_files& files) {
  const auto& request = call.request;
  if (request.method == "POST")
    return request.path == "/demo/token" && has_signer(call.options)
             ? sign_demo_token(call)
             : no_such_page();
  if (request.path == "/demo/setup")
    return {200, demo_setup(call.options)};
  const auto* file = files.find(request.path);
  if (file == nullptr && files.find("/demo") == nullptr)
    return {404,
            "The chat page is not installed. Run scripts/build-demo.sh in the "
            "source tree, and restart the node.",
            "text/plain; charset=utf-8"};
  if (file == nullptr)
    return no_such_page();
  http_answer res{200, file->bytes, file->content_type};
  if (request.path == "/demo")
    link_into_folder(res.body);
  return res;
}

std::vector<std::string> page_socket_urls(const http_options& x) {
  auto res = urls_in(x.config->demo.socket_urls);
  res.push_back(x.addresses.ws);
  res.push_back(x.addresses.wss);
  return res;
}

std::vector<std::string> demo_destinations(const http_options& x) {
  auto res = page_socket_urls(x);
  for (auto& url : client_api_urls(x))
    res.push_back(std::move(url));
  for (auto& url : signer_urls(x))
    res.push_back(std::move(url));
  return res;
}

/// Without `files.public-url`, a file has the origin at which the page has
/// called the client API.
std::vector<std::string> page_file_urls(const http_options& x,
                                        std::vector<std::string> api_urls) {
  const auto& files = x.config->files;
  const auto store = file_store_of(files);
  if (store == file_store::none)
    return {};
  if (store == file_store::bucket)
    return {files.bucket_url};
  if (!files.public_url.empty())
    return {files.public_url};
  return api_urls;
}

std::string policy_lines(const std::string& policy) {
  return "Content-Security-Policy: " + policy
         + "\r\nReferrer-Policy: no-referrer\r\n";
}

} // namespace

std::string demo_policy(std::vector<std::string> urls,
                        const std::vector<std::string>& file_urls) {
  urls.insert(urls.end(), file_urls.begin(), file_urls.end());
  std::set<std::string> sources;
  for (const auto& url : urls)
    sources.insert(policy_source_of(url));
  sources.erase("");
  // The picture of a profile can be on any HTTPS server.
  std::string res = "default-src 'none'; script-src 'self'; style-src 'self'; "
                    "manifest-src 'self'; img-src 'self' data: https:";
  std::string stores;
  for (const auto& url : file_urls) {
    const auto source = policy_source_of(url);
    stores += ' ' + (source.empty() ? "'self'" : source);
  }
  // A recording plays from a blob until it is sent.
  if (!stores.empty())
    res += stores + "; media-src blob:" + stores;
  res += "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
         "require-trusted-types-for 'script'; connect-src 'self'";
  for (const auto& source : sources)
    res.append(" ").append(source);
  return res;
}

std::string embed_header_lines(const http_options& x) {
  return policy_lines(
    demo_policy(page_socket_urls(x), page_file_urls(x, {"."})));
}

http_answer serve_demo_page(const http_context& call, const demo_files& files) {
  auto res = demo_page_part(call, files);
  const auto& x = call.options;
  res.header_lines
    = "Cache-Control: no-store\r\n"
      + policy_lines(demo_policy(demo_destinations(x),
                                 page_file_urls(x, client_api_urls(x))));
  return res;
}

bool is_public_page_part(std::string_view path, const demo_files& files) {
  return path == public_start_path || path == public_page_path
         || path == public_setup_path || files.find(path) != nullptr;
}

http_answer serve_public_page(const http_context& call,
                              const demo_files& files) {
  if (call.request.path != public_start_path) {
    auto res = serve_demo_page(call, files);
    // Pages of other origins load the script of the element from here too.
    res.header_lines += "Access-Control-Allow-Origin: *\r\n";
    return res;
  }
  const auto url = parse_bucket_url(call.options.config->node.public_url);
  http_answer res{302, "", {}};
  res.header_lines.append("Location: ")
    .append(url ? url->path : "")
    .append(public_page_path)
    .append("\r\n");
  return res;
}

} // namespace jindou::actors::http
