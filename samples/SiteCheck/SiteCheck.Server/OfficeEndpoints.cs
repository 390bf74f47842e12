using System.Security.Claims;
using Microsoft.EntityFrameworkCore;
using Scuttlegen;
using Scuttlegen.Rooms;

namespace SiteCheck.Server;

internal static class OfficeEndpoints
{
    public static IAsyncEnumerable<string> SitesOf(this Office office, ClaimsPrincipal user) =>
        office.Sites.Select(site => site.Room).AsAsyncEnumerable().Where(site => user.AccessTo(site) is not null).Order();

    public static void MapOffice(this WebApplication app)
    {
        var api = app.MapGroup("/api").RequireAuthorization();
        api.MapGet("/sites", (ClaimsPrincipal user, Office office) => office.SitesOf(user));
        api.MapGet("/mails", (ClaimsPrincipal user, Office office) => office.Mails.Where(mail => mail.Recipient == user.Identity!.Name));

        var manager = api.MapGroup("").RequireAuthorization(policy => policy.RequireRole(DemoSignIn.Manager));
        manager.MapGet("/findings", (string text, Office office) => office.Findings
            .Where(row => EF.Functions.Like(row.Title + " " + row.Notes, $"%{text}%")).OrderByDescending(row => row.Severity).Take(100));
        manager.MapPut("/sites/{site}", async (string site, RoomHost<Site> rooms) =>
            rooms.IsValidName(site) ? Results.Ok(await rooms.CreateAsync(site)) : Results.BadRequest());
        manager.MapDelete("/sites/{site}", (string site, RoomHost<Site> rooms) => rooms.DeleteAsync(site));
        manager.MapDelete("/devices/{key}", (PeerId key, RoomHost<Site> rooms) => rooms.RemoveDeviceAsync(key));
        manager.MapPost("/resume", (RoomHost<Site> rooms) => rooms.ResumeAsync());
    }
}
